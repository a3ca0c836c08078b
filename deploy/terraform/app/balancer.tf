# The TLS certificate and the load balancer.

resource "aws_acm_certificate" "portal" {
  domain_name       = local.core.domain
  validation_method = "DNS"
  lifecycle {
    create_before_destroy = true
  }
}

locals {
  validation = one(aws_acm_certificate.portal.domain_validation_options)
}

resource "aws_route53_record" "validation" {
  zone_id = local.core.zone_id
  name    = local.validation.resource_record_name
  type    = local.validation.resource_record_type
  ttl     = 300
  records = [local.validation.resource_record_value]
}

resource "aws_acm_certificate_validation" "portal" {
  certificate_arn         = aws_acm_certificate.portal.arn
  validation_record_fqdns = [aws_route53_record.validation.fqdn]
}

resource "aws_lb" "portal" {
  #checkov:skip=CKV_AWS_91:Postern logs requests itself, without the email addresses and ID tokens in their query strings
  #checkov:skip=CKV2_AWS_76:It also requires AWSManagedRulesAnonymousIpList, which blocks API callers at hosting providers
  #checkov:skip=CKV_AWS_150:It holds no data, and `terraform destroy` has to work
  name                       = "postern"
  load_balancer_type         = "application"
  subnets                    = [for subnet in aws_subnet.public : subnet.id]
  security_groups            = [aws_security_group.balancer.id]
  drop_invalid_header_fields = true
}

resource "aws_route53_record" "portal" {
  zone_id = local.core.zone_id
  name    = local.core.domain
  type    = "A"
  alias {
    name                   = aws_lb.portal.dns_name
    zone_id                = aws_lb.portal.zone_id
    evaluate_target_health = false
  }
}

resource "aws_lb_target_group" "portal" {
  #checkov:skip=CKV_AWS_378:TLS terminates at the load balancer, and nothing else can reach the tasks
  name        = "postern"
  vpc_id      = aws_vpc.postern.id
  target_type = "ip"
  protocol    = "HTTP"
  port        = local.port
  # ECS stops a task after this delay. Vault uploads can take 30 seconds.
  deregistration_delay = 30
  health_check {
    path              = "/readyz"
    interval          = 10
    healthy_threshold = 2
    # No task is ready during a Redis failover. Allow a minute, so that ECS does not replace them all.
    unhealthy_threshold = 6
  }
}

resource "aws_lb_listener" "https" {
  load_balancer_arn = aws_lb.portal.arn
  protocol          = "HTTPS"
  port              = 443
  certificate_arn   = aws_acm_certificate_validation.portal.certificate_arn
  ssl_policy        = "ELBSecurityPolicy-TLS13-1-2-2021-06"
  default_action {
    type             = "forward"
    target_group_arn = aws_lb_target_group.portal.arn
  }
}

# Redirects HTTP to HTTPS. The status is 301, because Application Load Balancers do not support 308.
resource "aws_lb_listener" "http" {
  load_balancer_arn = aws_lb.portal.arn
  protocol          = "HTTP"
  port              = 80
  default_action {
    type = "redirect"
    redirect {
      protocol    = "HTTPS"
      port        = "443"
      status_code = "HTTP_301"
    }
  }
}
