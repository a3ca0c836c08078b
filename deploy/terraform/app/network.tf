# Two zones. In each, a public subnet for the load balancer and a private one for the portal and Redis.

locals {
  zones = { for index, zone in var.zones : zone => index }
}

resource "aws_vpc" "postern" {
  #checkov:skip=CKV2_AWS_11:Postern logs every request, and GuardDuty does not need flow logs to be enabled
  cidr_block           = "10.20.0.0/16"
  enable_dns_hostnames = true
  tags                 = { Name = "postern" }
}

# The default security group has no rules, so resources without an explicit group are unreachable.
resource "aws_default_security_group" "unused" {
  vpc_id = aws_vpc.postern.id
}

resource "aws_subnet" "public" {
  for_each          = local.zones
  vpc_id            = aws_vpc.postern.id
  availability_zone = each.key
  cidr_block        = cidrsubnet(aws_vpc.postern.cidr_block, 8, each.value)
  tags              = { Name = "postern-public-${each.key}" }
}

resource "aws_subnet" "private" {
  for_each          = local.zones
  vpc_id            = aws_vpc.postern.id
  availability_zone = each.key
  cidr_block        = cidrsubnet(aws_vpc.postern.cidr_block, 8, 128 + each.value)
  tags              = { Name = "postern-private-${each.key}" }
}

resource "aws_internet_gateway" "postern" {
  vpc_id = aws_vpc.postern.id
}

resource "aws_route_table" "public" {
  vpc_id = aws_vpc.postern.id
  route {
    cidr_block = "0.0.0.0/0"
    gateway_id = aws_internet_gateway.postern.id
  }
  tags = { Name = "postern-public" }
}

resource "aws_route_table_association" "public" {
  for_each       = local.zones
  subnet_id      = aws_subnet.public[each.key].id
  route_table_id = aws_route_table.public.id
}

# One NAT gateway per zone, so that a zone outage does not affect the other.
resource "aws_eip" "nat" {
  for_each = local.zones
  domain   = "vpc"
}

resource "aws_nat_gateway" "zone" {
  depends_on    = [aws_internet_gateway.postern]
  for_each      = local.zones
  subnet_id     = aws_subnet.public[each.key].id
  allocation_id = aws_eip.nat[each.key].id
}

resource "aws_route_table" "private" {
  for_each = local.zones
  vpc_id   = aws_vpc.postern.id
  route {
    cidr_block     = "0.0.0.0/0"
    nat_gateway_id = aws_nat_gateway.zone[each.key].id
  }
  tags = { Name = "postern-private-${each.key}" }
}

resource "aws_route_table_association" "private" {
  for_each       = local.zones
  subnet_id      = aws_subnet.private[each.key].id
  route_table_id = aws_route_table.private[each.key].id
}

# A free gateway endpoint for image and backup traffic to S3.
resource "aws_vpc_endpoint" "s3" {
  vpc_id          = aws_vpc.postern.id
  service_name    = "com.amazonaws.${var.region}.s3"
  route_table_ids = [for table in aws_route_table.private : table.id]
}

resource "aws_security_group" "balancer" {
  name        = "postern-balancer"
  description = "Load balancer of Postern"
  vpc_id      = aws_vpc.postern.id
}

resource "aws_security_group" "portal" {
  name        = "postern-portal"
  description = "Tasks of Postern"
  vpc_id      = aws_vpc.postern.id
}

resource "aws_security_group" "redis" {
  name        = "postern-redis"
  description = "Redis of Postern"
  vpc_id      = aws_vpc.postern.id
}

resource "aws_vpc_security_group_ingress_rule" "public" {
  #checkov:skip=CKV_AWS_260:Port 80 only redirects to https
  for_each          = toset(["80", "443"])
  security_group_id = aws_security_group.balancer.id
  description       = "Browsers and programs"
  cidr_ipv4         = "0.0.0.0/0"
  ip_protocol       = "tcp"
  from_port         = each.key
  to_port           = each.key
}

resource "aws_vpc_security_group_egress_rule" "balancer_to_portal" {
  security_group_id            = aws_security_group.balancer.id
  description                  = "Requests and health checks"
  referenced_security_group_id = aws_security_group.portal.id
  ip_protocol                  = "tcp"
  from_port                    = local.port
  to_port                      = local.port
}

resource "aws_vpc_security_group_ingress_rule" "portal_from_balancer" {
  security_group_id            = aws_security_group.portal.id
  description                  = "Requests and health checks"
  referenced_security_group_id = aws_security_group.balancer.id
  ip_protocol                  = "tcp"
  from_port                    = local.port
  to_port                      = local.port
}

resource "aws_vpc_security_group_egress_rule" "portal_to_aws" {
  for_each          = { "443" = "Services of AWS, and back-channel logouts", "465" = "Emails to SES" }
  security_group_id = aws_security_group.portal.id
  description       = each.value
  cidr_ipv4         = "0.0.0.0/0"
  ip_protocol       = "tcp"
  from_port         = each.key
  to_port           = each.key
}

resource "aws_vpc_security_group_egress_rule" "portal_to_redis" {
  security_group_id            = aws_security_group.portal.id
  description                  = "Redis"
  referenced_security_group_id = aws_security_group.redis.id
  ip_protocol                  = "tcp"
  from_port                    = 6379
  to_port                      = 6379
}

resource "aws_vpc_security_group_ingress_rule" "redis_from_portal" {
  security_group_id            = aws_security_group.redis.id
  description                  = "Redis"
  referenced_security_group_id = aws_security_group.portal.id
  ip_protocol                  = "tcp"
  from_port                    = 6379
  to_port                      = 6379
}
