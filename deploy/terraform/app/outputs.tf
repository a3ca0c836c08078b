# Outputs used by the commands in README.md.

output "network" {
  value = jsonencode({
    awsvpcConfiguration = {
      subnets        = [for subnet in aws_subnet.private : subnet.id]
      securityGroups = [aws_security_group.portal.id]
    }
  })
  description = "For `aws ecs run-task --network-configuration`"
}
